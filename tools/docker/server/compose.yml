# A node with its chat page and invite at https://DOMAIN, and nightly backups. In this folder:
#
#   cp .env.example .env    # then set the domain and the passphrase
#   docker compose up -d
#
# docs/public-network.md, "From an empty server to a chat page", is the manual.

# The project and its volume `data` have the names that docker-compose.node.yml uses, so an existing node carries over.
name: rookery-node

x-confined: &confined
  init: true
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging:
    driver: json-file
    options: { max-size: 10m, max-file: "3" }

x-rookery: &rookery
  <<: *confined
  image: ${ROOKERY_IMAGE:-rookery}
  # The image is built here or loaded from a release. No registry has it.
  pull_policy: never

x-after-setup: &after-setup
  restart: unless-stopped
  depends_on:
    setup: { condition: service_completed_successfully }

x-mixnet-settings: &mixnet-settings
  ROOKERY_NODE_MIXNET: ${ROOKERY_NODE_MIXNET:-}
  ROOKERY_NODE_MIXNET_API: ${ROOKERY_NODE_MIXNET_API:-}

x-node-settings: &node-settings
  <<: *mixnet-settings
  ROOKERY_NODE_ANNOUNCE: ${ROOKERY_NODE_ANNOUNCE:-/dns4/${ROOKERY_DOMAIN:-}/tcp/7470}
  ROOKERY_NODE_PEER: ${ROOKERY_NODE_PEER:-}
  ROOKERY_NODE_GATEWAY: ${ROOKERY_NODE_GATEWAY:-}
  ROOKERY_NODE_PUSH: ${ROOKERY_NODE_PUSH:-}
  ROOKERY_NODE_REPORTS_TO: ${ROOKERY_NODE_REPORTS_TO:-}
  ROOKERY_NODE_MAILBOXES_MEGABYTES: ${ROOKERY_NODE_MAILBOXES_MEGABYTES:-}
  ROOKERY_NODE_SHELF_MEGABYTES: ${ROOKERY_NODE_SHELF_MEGABYTES:-}
  ROOKERY_NODE_LOG_LEVEL: ${ROOKERY_NODE_LOG_LEVEL:-}

x-site-settings: &site-settings
  ROOKERY_DOMAIN: ${ROOKERY_DOMAIN:?set it in the file .env, a copy of .env.example}
  ROOKERY_CERTIFICATE: ${ROOKERY_CERTIFICATE:-public}

x-backup-folder: &backup-folder
  type: bind
  source: ${ROOKERY_BACKUP_FOLDER:-/var/backups/rookery}
  target: /backups
  bind: { create_host_path: true }

services:
  # Docker creates new folders for root. This service hands them to the user of the other containers, and leaves alone
  # a folder that has any content. It also builds the image that the services share.
  folders:
    <<: *rookery
    build:
      context: ../../..
      args:
        NODE_IMAGE: ${NODE_IMAGE:-node:26-bookworm-slim}
        NPM_REGISTRY: ${NPM_REGISTRY:-}
    user: root
    working_dir: /
    cap_add: [CHOWN]
    network_mode: none
    command: >-
      find /backups /certificates -maxdepth 0 -user root -empty
      -exec chmod 700 {} ";" -exec chown 1000:1000 {} ";"
    volumes: [*backup-folder, "certificates:/certificates"]

  # Checks the settings, and creates the node on the first start. No other service has the passphrase in its environment.
  setup:
    <<: *rookery
    entrypoint: [rookery-server]
    command: [setup]
    depends_on:
      folders: { condition: service_completed_successfully }
    network_mode: none
    environment:
      <<: [*site-settings, *node-settings]
      ROOKERY_PASSPHRASE: ${ROOKERY_PASSPHRASE:?set it in the file .env to the output of openssl rand -hex 24}
      ROOKERY_GENESIS_FILE: ${ROOKERY_GENESIS_FILE:-}
      ROOKERY_JOIN_AS: ${ROOKERY_JOIN_AS:-}
      ROOKERY_NODE_RECOVERY: ${ROOKERY_NODE_RECOVERY:-}
      ROOKERY_BACKUPS_KEPT: ${ROOKERY_BACKUPS_KEPT:-}
    volumes:
      - data:/var/lib/rookery
      - secrets:/var/lib/rookery-secrets
      - tmp:/tmp
      - *backup-folder
      - {
          type: bind,
          source: "${ROOKERY_GENESIS_FILE:-/dev/null}",
          target: /genesis.json,
          read_only: true,
        }

  node:
    <<: [*rookery, *after-setup]
    command: [rookery-node, start]
    # The node answers the requests that it has accepted before it stops.
    stop_grace_period: 30s
    environment:
      <<: *node-settings
      ROOKERY_NODE_PASSPHRASE_FILE: /var/lib/rookery-secrets/passphrase
      # A federation of one listens too, so that others can join it.
      ROOKERY_NODE_LISTEN: /ip4/0.0.0.0/tcp/7470
      ROOKERY_NODE_HTTP: 0.0.0.0:7481
      ROOKERY_NODE_HTTP_TOKEN_FILE: /var/lib/rookery-secrets/dashboard-token
    ports:
      - "${ROOKERY_SERVER_ADDRESS:-}:7470:7470"
      # The dashboard is open to this machine only.
      - "127.0.0.1:${ROOKERY_DASHBOARD_PORT:-7481}:7481"
    volumes: ["data:/var/lib/rookery", "secrets:/var/lib/rookery-secrets:ro", "tmp:/tmp"]
    healthcheck:
      test: [CMD, rookery-node, health]
      interval: 30s
      timeout: 30s
      retries: 3
      start_period: 180s

  # Publishes the node's current invite for `web`, and makes the nightly backups. It is unhealthy while they fail.
  jobs:
    <<: [*rookery, *after-setup]
    command: [rookery-server, jobs]
    network_mode: none
    environment:
      ROOKERY_BACKUPS_KEPT: ${ROOKERY_BACKUPS_KEPT:-}
    volumes:
      - data:/var/lib/rookery
      - secrets:/var/lib/rookery-secrets:ro
      - invite:/invites
      - tmp:/tmp
      - *backup-folder
    healthcheck:
      test: [CMD, rookery-server, check-backups]
      interval: 60s
      timeout: 30s
      retries: 1
      start_period: 600s

  # Serves the chat page and the invite to Caddy, through a socket. It can reach neither the node nor its data.
  web:
    <<: [*rookery, *after-setup]
    command: [rookery-server, web]
    environment: *mixnet-settings
    network_mode: none
    volumes: ["invite:/invites:ro", "web:/var/lib/rookery-web"]

  caddy:
    <<: [*confined, *after-setup]
    image: ${CADDY_IMAGE:-caddy:2.11.4-alpine}
    user: "1000:1000"
    # The image marks the program as needing this capability, and Linux refuses to run it without.
    cap_add: [NET_BIND_SERVICE]
    environment:
      <<: *site-settings
      XDG_DATA_HOME: /certificates
      XDG_CONFIG_HOME: /certificates/config
    # This network does not lead to the node's dashboard.
    networks: [public]
    ports:
      - "${ROOKERY_SERVER_ADDRESS:-}:80:80"
      - "${ROOKERY_SERVER_ADDRESS:-}:443:443"
    volumes: ["./Caddyfile:/etc/caddy/Caddyfile:ro", "certificates:/certificates", "web:/web:ro"]

networks:
  public: {}

volumes:
  data: {}
  secrets: {}
  invite: {}
  web: {}
  certificates: {}
  tmp: {}
