// Debian's Postfix and Dovecot on loopback. All mail for in.test goes to one mailbox, and Postfix
// sends nothing anywhere else. Both need root.

import { chmodSync, existsSync, readdirSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { after } from "node:test";
import { freePort, newChild, run, shell, until } from "./support.mjs";

export const PASSWORD = "mailbox-secret";

async function dovecotConfig(folder, port) {
  const isOld = (await run("dovecot", ["--version"])).startsWith("2.3");
  const box = `${folder}/mail/box`;
  const versioned = isOld
    ? `mail_location=maildir:${box}\npassdb {\ndriver=static\nargs=password=${PASSWORD}\n}`
    : `dovecot_config_version=2.4.0\ndovecot_storage_version=2.4.0\nmail_driver=maildir
       mail_path=${box}\npassdb static {\npassword=${PASSWORD}\n}`;
  const text = `${versioned}\nprotocols=imap\nssl=no\nlisten=127.0.0.1\nlog_path=${folder}/log
    base_dir=${folder}/run\nstate_dir=${folder}/state\nmail_uid=65534\nmail_gid=65534
    auth_mechanisms=plain ${isOld ? "xoauth2" : ""}
    service imap-login {\ninet_listener imap {\nport=${port}\n}\n}\n`;
  return { text, hasOAuth: isOld };
}

// `settings` are further lines for Dovecot.
export async function startMailServers(settings = "") {
  const dovecot = newChild();
  const { folder } = dovecot;
  const [smtp, imap] = [await freePort(), await freePort()];
  chmodSync(folder, 0o755);
  await shell(
    `mkdir etc queue; install -d -o nobody mail; install -d -o postfix data; touch etc/main.cf
     sed 's/^smtp  *inet/127.0.0.1:${smtp} inet/' /usr/share/postfix/master.cf.dist >etc/master.cf
     postconf -c etc compatibility_level=3.6 queue_directory=$PWD/queue data_directory=$PWD/data \
       myhostname=mx.test alias_maps= inet_interfaces=127.0.0.1 inet_protocols=ipv4 mydestination= \
       default_transport=error relay_transport=error smtpd_peername_lookup=no in_flow_delay=0 \
       virtual_mailbox_domains=in.test virtual_mailbox_base=$PWD/mail \
       virtual_mailbox_maps=static:box/ virtual_{uid,gid}_maps=static:65534
     postconf -c etc -F '*/*/chroot=n'; postfix -c $PWD/etc start`,
    { cwd: folder },
  );
  const master = Number(await shell("cat queue/pid/master.pid", { cwd: folder }));
  after(() => process.kill(master));
  const { text, hasOAuth } = await dovecotConfig(folder, imap);
  writeFileSync(join(folder, "dovecot.conf"), text + settings);
  const startImap = () => dovecot.spawn("dovecot", ["-F", "-c", join(folder, "dovecot.conf")]);
  startImap();

  // Takes pairs of a recipient and a message.
  async function send(...messages) {
    const socket = connect(smtp, "127.0.0.1");
    const lines = createInterface({ input: socket })[Symbol.asyncIterator]();
    const say = async (line) => {
      if (line) socket.write(`${line.replaceAll("\n", "\r\n")}\r\n`, "latin1");
      const { value } = await lines.next();
      if (!/^[23]/.test(value)) throw new Error(`Postfix answered ${value}`);
    };
    await say("");
    await say("HELO monitor.test");
    for (const [to, message] of messages) {
      for (const line of ["MAIL FROM:<ups@monitor.test>", `RCPT TO:<${to}>`, "DATA"])
        await say(line);
      await say(`${message}\n.`);
    }
    socket.end("QUIT\r\n");
  }

  const count = (name) =>
    ["new", "cur"]
      .map((part) => join(folder, "mail/box", name, part))
      .flatMap((path) => (existsSync(path) ? readdirSync(path) : [])).length;
  const done = () => count(".Muster");
  const drained = (total) =>
    until(`${total} moved messages`, () => done() >= total && count("") === 0);
  return {
    smtp,
    imap,
    hasOAuth,
    send,
    done,
    drained,
    startImap,
    stopImap: () => dovecot.kill("SIGTERM"),
  };
}
