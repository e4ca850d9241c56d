// Loaded before the Slack emulator starts. Adds methods that subscribe to its events and that list
// its deliveries and views. Also adds users.conversations, which App Home needs and it lacks.
import process from "node:process";
import { pathToFileURL, URL, URLSearchParams } from "node:url";

// The name belongs to the version that tests/npm/suite pins.
const slackModule = new URL("dist-6ZQHD4DN.js", pathToFileURL(process.argv[1]));
const { getSlackStore, slackPlugin } = await import(slackModule);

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
  app.post("/api/test.views", async (context) => {
    const { type } = await context.req.json();
    const all = getSlackStore(store).views.all();
    return context.json({ ok: true, views: all.filter((view) => view.type === type) });
  });
  app.post("/api/users.conversations", async (context) => {
    const user = new URLSearchParams(await context.req.text()).get("user");
    const channels = getSlackStore(store)
      .channels.all()
      .filter((channel) => channel.members.includes(user))
      .map((channel) => ({ id: channel.channel_id }));
    return context.json({ ok: true, channels });
  });
};
