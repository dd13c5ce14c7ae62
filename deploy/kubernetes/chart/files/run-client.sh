# Runs a client agent, and hands its data directory to the pod that replaces this one. HANDOVER is the text of handover.js.
# Kubernetes ends a pod with SIGTERM whether it replaces it or not. The agent gets SIGQUIT if it does, and so does not leave.
handover() { node -e "$HANDOVER" /tribune/api /tribune/data "$1"; }
stop() {
  trap '' TERM
  if handover is-replaced; then signal=QUIT; else signal=TERM; fi
  kill -"$signal" "$!"
}

trap exit TERM
handover receive
trap stop TERM
# A shell ignores SIGINT and SIGQUIT in what it starts in the background, and the image's scripts could not undo that.
env --default-signal=INT,QUIT docker-entrypoint.sh "$@" &
agent=$!
for name in HUP INT QUIT; do trap "kill -$name $agent" "$name"; done
while true; do
  wait "$agent"
  status=$?
  # A signal ends `wait`, but not the agent.
  kill -0 "$agent" 2> /dev/null || break
done
# An agent that fails, as with a wrong setting, may get a new pod before it runs again.
if [ "$signal" = QUIT ] || { [ -z "$signal" ] && [ "$status" != 0 ]; }; then handover send; fi
exit "$status"
