// How to connect each kind of monitor. docs/guides/sources.md has the details.

/**
 * @typedef {object} Monitor
 * @property {string} title
 * @property {string} path
 * @property {string} where Where the snippet goes.
 * @property {(url: string, token: string, service: string) => string} snippet
 * @property {boolean} [routingKey]
 */

/** @type {Monitor["snippet"]} */
const alertmanager = (url, token, service) => `route:
  receiver: ${service}
  group_by: [alertname]
  group_wait: 5s
  repeat_interval: 15m
receivers:
  - name: ${service}
    webhook_configs:
      - url: ${url}
        send_resolved: true
        http_config:
          authorization:
            credentials: ${token}
`;

/** @type {Record<string, Monitor>} */
export const MONITORS = {
  alertmanager: {
    title: "Alertmanager",
    path: "/api/v1/alerts/alertmanager",
    where: "Use this as alertmanager.yml, or add its receiver and a route to yours.",
    snippet: alertmanager,
  },
  grafana: {
    title: "Grafana",
    path: "/api/v1/alerts/grafana",
    where: "Add a contact point with the Webhook integration, and use it in a notification policy.",
    snippet: (url, token) =>
      `URL: ${url}\nAuthentication Header Scheme: Bearer\n` +
      `Authentication Header Credentials: ${token}`,
  },
  script: {
    title: "A script",
    path: "/api/v1/alerts/generic",
    where: 'To end the alert, send the same with "status": "resolved".',
    snippet: (url, token) =>
      `curl -H "Authorization: Bearer ${token}" \\\n` +
      `  -d '{"title": "Disk full on db-3"}' \\\n  ${url}`,
  },
  pagerduty: {
    title: "Anything that sends PagerDuty events",
    path: "/v2/enqueue",
    where: "Change the sender's URL and its key.",
    snippet: (url, token) => `URL: ${url}\nRouting key: ${token}`,
    routingKey: true,
  },
  opsgenie: {
    title: "Anything that sends Opsgenie alerts",
    path: "/v2/alerts",
    where:
      "Change the sender's URL and its key. If its own URL has no path, leave out v2/alerts. " +
      "By default, P1, P2 and alerts without a priority are urgent. P3 to P5 are quiet: they " +
      "wake nobody and do not escalate. Edit the service to change that.",
    snippet: (url, token) => `URL: ${url}\nAPI key: ${token}`,
  },
  kuma: {
    title: "Uptime Kuma",
    path: "/api/v1/alerts/uptime-kuma",
    where: "Add a notification of the type Webhook, with the preset application/json.",
    snippet: (url, token) =>
      `Post URL: ${url}\nAdditional Headers: {"Authorization": "Bearer ${token}"}`,
  },
  zabbix: {
    title: "Zabbix",
    path: "/v2/alerts",
    where: "Set these parameters of Zabbix's Opsgenie media type.",
    snippet: (url, token) => `opsgenie_api: ${url}\nopsgenie_token: ${token}`,
  },
  sentry: {
    title: "Sentry",
    path: "/api/v1/alerts/sentry",
    where: "Create an internal integration with this webhook URL, and turn on its alert action.",
    snippet: (url, token) => `${url}?token=${token}`,
  },
  cloudwatch: {
    title: "CloudWatch",
    path: "/api/v1/alerts/cloudwatch",
    where: "Subscribe this to the alarms' SNS topic. The confirmation arrives as an alert.",
    snippet: (url, token) => url.replace("://", `://sns:${token}@`),
  },
};
