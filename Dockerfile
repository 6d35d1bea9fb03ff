# The programs of Rookery in one image: rookery, rookery-node, rookery-cluster, and rookery-server for tools/docker/server.
# How to use it: docs/public-network.md, "From an empty server to a chat page"
#
#   docker build -t rookery .
#   docker build -t rookery --build-arg NODE_IMAGE=node:26-trixie-slim .
#
# Build arguments
#   NODE_IMAGE    any Debian image with Node.js 26 or newer and a user `node`
#   NPM_REGISTRY  the registry that packages come from; empty: as npm in that image has it
# A registry that asks who you are: --secret id=npmrc,src=$HOME/.npmrc (it stays out of the image).
ARG NODE_IMAGE=node:26-bookworm-slim

# All that runs while building runs on the machine that builds, also for another architecture.
FROM --platform=$BUILDPLATFORM ${NODE_IMAGE} AS packages
ARG NPM_REGISTRY=
WORKDIR /opt/rookery
COPY package.json package-lock.json .npmrc ./
# No package's script has to run, and ours would build sources that are not here yet.
RUN --mount=type=cache,target=/root/.npm --mount=type=secret,id=npmrc,target=/root/.npmrc \
  npm ci --ignore-scripts ${NPM_REGISTRY:+--registry="$NPM_REGISTRY"}

FROM packages AS build
COPY . .
RUN node tools/build.mjs --package

# What runs needs neither development's packages nor what SQLite is compiled from, or runs on elsewhere.
# --os, --cpu and --libc also choose the binaries of sharp and libvips.
FROM --platform=$BUILDPLATFORM ${NODE_IMAGE} AS production
ARG NPM_REGISTRY=
ARG TARGETARCH
WORKDIR /opt/rookery
COPY package.json package-lock.json .npmrc ./
RUN --mount=type=cache,target=/root/.npm --mount=type=secret,id=npmrc,target=/root/.npmrc \
  architecture="$(echo "$TARGETARCH" | sed s/amd64/x64/)" \
  && npm ci --omit=dev --ignore-scripts --os=linux --cpu="$architecture" --libc=glibc \
    ${NPM_REGISTRY:+--registry="$NPM_REGISTRY"} \
  && cd node_modules/better-sqlite3 \
  && rm -rf deps src \
  && find prebuilds -type f ! -name "linux*-$architecture.node" -delete
# A new volume takes its owner from the folder that it is mounted on, and is root's where the image has none.
# /cluster is where `rookery-cluster genesis` finds the volumes of all nodes, /invites where nodes leave theirs.
RUN mkdir -p /made/var/lib /made/home /made/usr/local/bin \
  && install -d -o node -g node -m 755 /made/home/node \
  && install -d -o node -g node -m 700 /made/var/lib/rookery /made/home/node/.rookery \
    /made/var/lib/rookery-secrets /made/var/lib/rookery-web \
  && install -d -o node -g node -m 755 /made/cluster /made/invites \
  && for number in 1 2 3 4 5 6 7; do \
    install -d -o node -g node -m 700 "/made/cluster/node-$number"; \
  done \
  && for program in rookery rookery-node rookery-cluster rookery-server; do \
    ln -s "/opt/rookery/tools/bin/$program.mjs" "/made/usr/local/bin/$program"; \
  done

FROM ${NODE_IMAGE}
LABEL org.opencontainers.image.title="Rookery" \
  org.opencontainers.image.description="A federated username directory and message relay for the Nym mixnet" \
  org.opencontainers.image.licenses="Apache-2.0 AND LGPL-3.0-or-later"
ENV NODE_ENV=production ROOKERY_NODE_DATA=/var/lib/rookery ROOKERY_HOME=/home/node/.rookery
COPY --from=production /made /
COPY --from=production /opt/rookery/package.json /opt/rookery/package.json
COPY --from=production /opt/rookery/node_modules /opt/rookery/node_modules
COPY --from=build /opt/rookery/dist /opt/rookery/dist
COPY tools/current-node.mjs tools/start-program.mjs tools/with-parent.mjs /opt/rookery/tools/
COPY tools/bin /opt/rookery/tools/bin
COPY --chmod=755 tools/docker/rookery-server.mjs /opt/rookery/tools/bin/
COPY --chmod=755 tools/docker/register-and-look-up.sh /usr/local/bin/register-and-look-up
USER node
WORKDIR /var/lib/rookery
# The programs end in order at SIGTERM, also as process 1.
CMD ["rookery-node", "--help"]
