// One peer with a team of three, whose pages go to a webhook, and a rack whose hosts can fail.
import { startSinglePeer } from "./joined_cluster.mjs";
import { listen } from "./providers.mjs";

export const SUMMARY = "Rack 4 has lost power";

const person = (name, more) => ({ name, contacts: [{ webhook: true }], ...more });

export class Rack {
  // Whether the provider refuses every page.
  isDown = false;

  // The service pages Priya and Maria, and then Jonas. Maria is an operator.
  static async start() {
    const rack = new Rack();
    rack.provider = await listen((_request, _body, response) => {
      if (rack.isDown) response.statusCode = 503;
    });
    rack.peer = await startSinglePeer({ webhook: { url: rack.provider.url } });
    return rack;
  }

  async setUp() {
    const start = new Date(Date.now() - 86_400_000).toISOString().slice(0, 16);
    const layers = [{ start, period: "1 week", participants: ["priya", "maria", "jonas"] }];
    const steps = [
      { notify: [{ schedule: "primary" }, { next: "primary" }], wait: "30m" },
      { notify: [{ person: "jonas" }], wait: "30m" },
    ];
    await this.peer.call("POST", "/apply", {
      people: {
        maria: person("Maria Keller", { operator: true }),
        priya: person("Priya Nair"),
        jonas: person("Jonas Weber"),
      },
      teams: { payments: { name: "Payments", members: ["maria", "priya", "jonas"] } },
      schedules: { primary: { name: "Payments Primary", team: "payments", layers } },
      policies: { escalation: { name: "Payments Escalation", team: "payments", steps } },
      services: { checkout: { name: "Checkout API", team: "payments", policy: "escalation" } },
      alerts: { rules: [{ service: "checkout" }] },
    });
  }

  api(method, path, body) {
    return this.peer.call(method, `/api/v1${path}`, body);
  }

  // Sends a group as Alertmanager does. The hosts are node-1, node-2 and so on.
  send(alertname, count, { summary = SUMMARY, status = "firing" } = {}) {
    const annotations = { summary, runbook_url: "https://runbooks.example.com/power" };
    const alerts = Array.from({ length: count }, (_, index) => ({
      status,
      labels: { alertname, instance: `node-${index + 1}`, severity: "error" },
      annotations,
      startsAt: (this.startsAt ??= new Date().toISOString()),
      ...(status === "resolved" && { endsAt: new Date().toISOString() }),
    }));
    const group = {
      groupKey: alertname,
      groupLabels: { alertname },
      commonAnnotations: annotations,
    };
    return this.api("POST", "/alerts/alertmanager", { version: "4", status, ...group, alerts });
  }

  // Returns the attention of each firing alert of a kind.
  async attentions(kind) {
    const { alerts } = await this.api("GET", "/alerts");
    return alerts.filter((one) => one.kind === kind).map(({ attention }) => attention);
  }

  async signIn(world, user, options) {
    const tab = await world.visit((await this.api("POST", "/sign-ins", { user })).url, options);
    await tab.press("Sign in");
    await tab.role("button", "Sign out").waitFor();
    return tab;
  }

  stop() {
    return Promise.all([this.peer.stop(), this.provider.close()]);
  }
}
