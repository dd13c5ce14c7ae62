# After `node build.mjs`: docker build --tag examples/shop .
FROM node:26-bookworm-slim
COPY --chown=1000:1000 dist /shop
USER 1000:1000
ENTRYPOINT ["node"]
