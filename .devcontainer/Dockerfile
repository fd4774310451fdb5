# The system that the project is tested on. tools/setup installs the rest, as it does outside a container.
FROM debian:12
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates git less openssh-client procps sudo
RUN useradd --create-home --shell /bin/bash dev && echo 'dev ALL=(root) NOPASSWD:ALL' >/etc/sudoers.d/dev
ENV LANG=C.UTF-8
USER dev
