# One node for months, on the public Nym network. docs/public-network.md, "Run it in a container", shows how to start it.
name: rookery-node

services:
  node:
    build:
      context: .
      args:
        NODE_IMAGE: ${NODE_IMAGE:-node:26-bookworm-slim}
        NPM_REGISTRY: ${NPM_REGISTRY:-}
    image: ${ROOKERY_IMAGE:-rookery}
    command: [rookery-node, start]
    init: true
    restart: unless-stopped
    # It answers what it has accepted first.
    stop_grace_period: 30s
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    environment:
      ROOKERY_NODE_DATA: /var/lib/rookery
      ROOKERY_NODE_PASSPHRASE_FILE: /run/secrets/passphrase
      # Where the other nodes of a federation reach this one: /dns4/node.example.org/tcp/7470. Empty: it is alone.
      ROOKERY_NODE_ANNOUNCE: ${ROOKERY_NODE_ANNOUNCE:-}
      ROOKERY_NODE_LISTEN: ${ROOKERY_NODE_ANNOUNCE:+/ip4/0.0.0.0/tcp/7470}
      # The dashboard, at http://127.0.0.1:7481/ of this machine. Its password is the first line of the token file.
      ROOKERY_NODE_HTTP: 0.0.0.0:7481
      ROOKERY_NODE_HTTP_TOKEN_FILE: /run/secrets/dashboard-token
      ROOKERY_NODE_MIXNET: ${ROOKERY_NODE_MIXNET:-}
      ROOKERY_NODE_MIXNET_API: ${ROOKERY_NODE_MIXNET_API:-}
      ROOKERY_NODE_GATEWAY: ${ROOKERY_NODE_GATEWAY:-}
      ROOKERY_NODE_MAILBOXES_MEGABYTES: ${ROOKERY_NODE_MAILBOXES_MEGABYTES:-}
      ROOKERY_NODE_SHELF_MEGABYTES: ${ROOKERY_NODE_SHELF_MEGABYTES:-}
    ports:
      - "7470:7470"
      - "127.0.0.1:7481:7481"
    # A backup is put together in /tmp: that takes twice its size.
    volumes: ["data:/var/lib/rookery", "tmp:/tmp"]
    secrets: [passphrase, dashboard-token]
    healthcheck:
      test: [CMD, rookery-node, health]
      interval: 30s
      timeout: 30s
      retries: 3
      start_period: 180s
    logging:
      driver: json-file
      options: { max-size: 10m, max-file: "3" }

# Readable for user id 1000 of the container. Made by: openssl rand -hex 24 > passphrase
secrets:
  passphrase: { file: "${ROOKERY_PASSPHRASE_FILE:-./passphrase}" }
  dashboard-token: { file: "${ROOKERY_DASHBOARD_TOKEN_FILE:-./dashboard-token}" }

volumes:
  data: {}
  tmp: {}
