// An EC2 instance as a folder. It runs the files and commands of its user data, with their paths
// moved into that folder. apt-get and systemctl only record their arguments.
import fs from "node:fs";
import path from "node:path";
import { until, yaml } from "../support.mjs";
import { instanceVariables } from "./cloud.mjs";
import { run, serve } from "./processes.mjs";

export class Instance {
  constructor(root, address, userData) {
    const own = /\/(etc\/muster-aws|etc\/systemd|usr\/local\/bin|var\/lib\/muster)\b/g;
    this.cloudConfig = yaml.load(userData.replace(own, `${root}$&`));
    this.name = this.cloudConfig.hostname;
    this.root = root;
    this.address = address;
    this.dir = `${root}/var/lib/muster`;
    this.env = { ...instanceVariables, PATH: `${root}/bin:${instanceVariables.PATH}` };
  }

  async boot() {
    const recorder = (name) => ({
      path: `${this.root}/bin/${name}`,
      permissions: "0755",
      content: `#!/bin/sh
        echo ${name} "$@" >>${this.root}/commands
        for word; do case $word in *.deb) cp "$word" ${this.root}/installed.deb ;; esac; done`,
    });
    const files = [...this.cloudConfig.write_files, recorder("apt-get"), recorder("systemctl")];
    for (const file of files) {
      fs.mkdirSync(path.dirname(file.path), { recursive: true });
      fs.writeFileSync(file.path, file.content, { mode: file.permissions });
    }
    fs.mkdirSync(this.dir, { recursive: true });
    for (const line of this.cloudConfig.runcmd) await run(["sh", "-c", line], { env: this.env });
  }

  read(file) {
    return fs.readFileSync(path.resolve(this.root, file), "utf8");
  }

  // Runs the drop-in's ExecStartPre or ExecReload, without runuser. Returns its standard error.
  async unitCommand(key, variables = {}) {
    const dropIn = this.read("etc/systemd/system/muster.service.d/aws.conf");
    const command = dropIn.match(`\n${key}=\\+\\S+/runuser -u muster -- (.*)`)[1];
    return run(["sh", "-c", `${command} 3>&1 1>&2 2>&3`], { env: { ...this.env, ...variables } });
  }

  // The peers share one network, so each listens on its own loopback address.
  async serve() {
    const config = `${this.dir}/config.json`;
    fs.writeFileSync(config, this.read(config).replaceAll("0.0.0.0", this.address));
    this.stop = serve(["muster", "serve", "--config", config], `${this.root}.log`);
    await until(`${this.name} is ready`,
      async () => (await fetch(`http://${this.address}:8080/readyz`)).ok);
  }

  muster(...words) {
    const env = { ...process.env, MUSTER_CONFIG: `${this.dir}/config.json` };
    return run(["muster", ...words], { env });
  }
}
