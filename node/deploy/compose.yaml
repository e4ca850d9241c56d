# Three Muster peers behind HAProxy, on one machine. See docs/guides/containers.md.
#
#   docker compose run --rm sign-in
#
# That builds the image if it is missing, starts the cluster, and prints a link to the console.
# For Slack, set SLACK_BOT_TOKEN, and SLACK_SIGNING_SECRET or SLACK_APP_TOKEN, in a file named .env
# beside this one.
name: muster

x-image: &image
  image: ${MUSTER_IMAGE:-muster:0.6.0}
  # The image is built locally. A registry may have an unrelated image of this name.
  pull_policy: never
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-peer: &peer
  <<: *image
  entrypoint: [bash, -ec]
  command:
    - |
      slack=true
      if [[ -z $$SLACK_SIGNING_SECRET$$SLACK_APP_TOKEN$$SLACK_BOT_TOKEN ]]; then slack=false; fi
      muster bootstrap peer --file /var/lib/muster-bootstrap/bootstrap.json \
        --settings "$${MUSTER_SETTINGS/HAS_SLACK/$$slack}"
      exec muster serve
  environment:
    SLACK_SIGNING_SECRET: ${SLACK_SIGNING_SECRET:-}
    SLACK_APP_TOKEN: ${SLACK_APP_TOKEN:-}
    SLACK_BOT_TOKEN: ${SLACK_BOT_TOKEN:-}
    # Merged into config.json at every start. docs/reference/configuration.md lists the keys.
    MUSTER_SETTINGS: |
      {
        "slack": {
          ${SLACK_SIGNING_SECRET:+"signing_secret_env": "SLACK_SIGNING_SECRET",}
          ${SLACK_APP_TOKEN:+"app_token_env": "SLACK_APP_TOKEN",}
          ${SLACK_BOT_TOKEN:+"bot_token_env": "SLACK_BOT_TOKEN",}
          "enabled": HAS_SLACK
        },
        "admin": {
          "listen": "0.0.0.0:8081",
          "public_url": "${MUSTER_URL:-http://127.0.0.1:8081}"
        },
        "peers": {"seeds": ["muster-peers:7100"]}
      }
  depends_on:
    init: {condition: service_completed_successfully}
  # The image has no HTTP client.
  healthcheck:
    test:
      - CMD
      - bash
      - -c
      - >-
        exec 3<>/dev/tcp/127.0.0.1/8080 &&
        printf 'GET /readyz HTTP/1.1\r\nHost: muster\r\nConnection: close\r\n\r\n' >&3 &&
        grep -q '^HTTP/1.1 200' <&3
    interval: 5s
    timeout: 3s
    start_period: 2m
  restart: unless-stopped
  # A peer keeps serving for drain_ms (5 s) after SIGTERM.
  stop_grace_period: 30s

services:
  # Creates the cluster's keys at the first start. Only this service mounts the operator keys.
  init:
    <<: *image
    build:
      context: ../..
      dockerfile: node/deploy/Containerfile
      args: [BASE_IMAGE, MUSTER_JOBS]
    command:
      - bootstrap
      - init
      - --if-missing
      - --cluster=production
      - --file=/var/lib/muster-bootstrap/bootstrap.json
      - --operator-dir=/var/lib/muster-operator
    network_mode: none
    volumes:
      - bootstrap:/var/lib/muster-bootstrap
      - operator:/var/lib/muster-operator

  muster-0:
    <<: *peer
    hostname: muster-0
    networks: {default: {aliases: [muster-0.muster-peers, muster-peers]}}
    volumes: ["muster-0:/var/lib/muster", "bootstrap:/var/lib/muster-bootstrap:ro"]

  muster-1:
    <<: *peer
    hostname: muster-1
    networks: {default: {aliases: [muster-1.muster-peers, muster-peers]}}
    volumes: ["muster-1:/var/lib/muster", "bootstrap:/var/lib/muster-bootstrap:ro"]

  muster-2:
    <<: *peer
    hostname: muster-2
    networks: {default: {aliases: [muster-2.muster-peers, muster-peers]}}
    volumes: ["muster-2:/var/lib/muster", "bootstrap:/var/lib/muster-bootstrap:ro"]

  haproxy:
    image: ${HAPROXY_IMAGE:-haproxy:2.8}
    command: [haproxy, -db, -f, /usr/local/etc/haproxy/haproxy.cfg]
    volumes: ["./compose-haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro,z"]
    # Both ports speak plain HTTP. Put a TLS proxy in front of them before you publish them.
    ports:
      - 127.0.0.1:8080:8080  # Slack's requests.
      - 127.0.0.1:8081:8081  # The console and the API.
    depends_on: [muster-0, muster-1, muster-2]
    restart: unless-stopped

  # Prints a link that signs you in as an operator. The profile keeps it out of `up`, and so keeps
  # the link out of the logs.
  sign-in:
    <<: *image
    profiles: [sign-in]
    command: [sign-ins, link, --operator]
    network_mode: none
    volumes: ["muster-0:/var/lib/muster"]
    depends_on:
      muster-0: {condition: service_healthy}
      muster-1: {condition: service_healthy}
      muster-2: {condition: service_healthy}
      haproxy: {condition: service_started}

volumes:
  bootstrap:
  operator:
  muster-0:
  muster-1:
  muster-2:
