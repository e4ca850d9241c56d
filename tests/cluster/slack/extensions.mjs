// Loaded before the Slack emulator starts. The emulator signs and sends events, but has no setting
// that subscribes to them. This adds one method to subscribe and one to list the deliveries.
import process from "node:process";
import { pathToFileURL, URL } from "node:url";

// The name belongs to the version that install_emulator.sh pins.
const slackModule = new URL("dist-6ZQHD4DN.js", pathToFileURL(process.argv[1]));
const { slackPlugin } = await import(slackModule);

const register = slackPlugin.register;
slackPlugin.register = (app, store, webhooks, ...rest) => {
  register(app, store, webhooks, ...rest);
  app.post("/api/test.subscribe", async (context) => {
    const { url, events } = await context.req.json();
    webhooks.register({ url, events, owner: "slack", active: true });
    return context.json({ ok: true });
  });
  app.post("/api/test.deliveries", (context) =>
    context.json({ ok: true, deliveries: webhooks.getDeliveries() }),
  );
};
