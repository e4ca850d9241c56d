// A peer that reads Dovecot's mailbox, and the story that each monitor's stock mail must pass.
import assert from "node:assert/strict";
import { chmodSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PASSWORD, startMailServers } from "./mail_servers.mjs";
import { startMuster, until } from "./support.mjs";

export const MAILBOX = "alerts+shop@in.test";

export async function startMusterWithMailbox() {
  const mail = await startMailServers();
  const muster = await startMuster();
  const mailbox = { url: `imap://127.0.0.1:${mail.imap}`, user: "alerts", password: PASSWORD };
  const more = { senders: "anyone", every: "1s" };
  await muster.peer.call("PATCH", "/api/v1/providers/mailbox", { ...mailbox, ...more });

  const alerts = async (state, pattern) =>
    (await muster.peer.call("GET", `/api/v1/alerts?state=${state}`)).alerts.filter(({ title }) =>
      pattern.test(title),
    );
  const pages = (pattern) => muster.pages.filter(({ title, urgent }) => urgent && pattern.test(title));

  // Runs `action`, and waits until Muster has read the mail that it causes.
  async function mailed(action) {
    const before = mail.done();
    await action();
    await mail.drained(before + 1);
  }

  // `pattern` matches the titles of all of the monitor's mail.
  async function pagesOnceAndResolves(pattern, fail, recover) {
    await fail();
    await until("the page", () => pages(pattern).length > 0);
    await recover();
    await until("the resolution", async () => (await alerts("resolved", pattern)).length > 0);
    assert.equal((await alerts("all", pattern)).length, 1);
    assert.equal(pages(pattern).length, 1);
  }

  // Writes `sendmail` and `mail`, which hand a message to Postfix.
  function writeMailCommands(folder) {
    const scripts = {
      sendmail: `exec curl -fsS --crlf --noproxy '*' smtp://127.0.0.1:${mail.smtp} \\
        --mail-from monitor@monitor.test --mail-rcpt ${MAILBOX} --upload-file -`,
      mail: `{ printf 'From: monitor@monitor.test\\nTo: %s\\nSubject: %s\\n\\n' "$3" "$2"; cat; } |
        ${join(folder, "sendmail")}`,
    };
    for (const [name, script] of Object.entries(scripts)) {
      writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`);
      chmodSync(join(folder, name), 0o755);
    }
  }

  return { ...muster, mail, alerts, pagesOf: pages, mailed, pagesOnceAndResolves, writeMailCommands };
}
