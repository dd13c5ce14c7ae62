# The hosts run Debian, so this package tells rpm and dnf what the system has.
Name: base-system
Version: 1
Release: 1
Summary: The files of the host
License: Apache-2.0
BuildArch: noarch
Provides: system-release, /bin/sh, /usr/sbin/useradd, libc.so.6(GLIBC_2.28)(64bit), libatomic.so.1()(64bit), libstdc++.so.6()(64bit)

%description
It has no files.

%files
