// A Bolt app in Socket Mode for bolt_test.cc.
// Arguments: the folder with node_modules, the API URL, the app-level token and the bot token.
import console from "node:console";
import { createRequire } from "node:module";
import process from "node:process";

const [folder, slackApiUrl, appToken, token] = process.argv.slice(2);
const { App } = createRequire(`${folder}/`)("@slack/bolt");

const app = new App({ socketMode: true, appToken, token, clientOptions: { slackApiUrl } });
app.command("/ir", ({ command, ack }) => ack({ text: `echo ${command.text}` }));
app.action("go", async ({ action, ack }) => {
  await ack();
  console.log(`pressed ${action.value}`);
});
app.event("app_mention", ({ event, say }) => say(`heard ${event.text}`));
await app.start();
console.log("started");
