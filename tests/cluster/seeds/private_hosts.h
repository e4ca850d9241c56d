// Gives a process host names of its own.
#pragma once

#include <fstream>
#include <string>
#include <vector>

#include "tests/support/process.h"

namespace tests {

// Runs `command` in a mount namespace where names come only from the file `hosts` in `folder`.
inline std::vector<std::string> with_private_hosts(const std::string& folder,
                                                   const std::vector<std::string>& command) {
  const std::string script =
      "mount --bind \"$0/hosts\" /etc/hosts && "
      "mount --bind \"$0/nsswitch.conf\" /etc/nsswitch.conf && RESOLV_MULTI=on exec \"$@\"";
  std::vector<std::string> words{
      "/usr/bin/env", "unshare", "--map-root-user", "--mount", "sh", "-c", script, folder};
  words.insert(words.end(), command.begin(), command.end());
  return words;
}

// Writes the files for with_private_hosts(). Returns why this machine cannot use them, or "".
inline std::string set_private_hosts(const std::string& folder, const std::string& hosts) {
  std::ofstream(folder + "/hosts") << "127.0.0.1 localhost\n" << hosts;
  std::ofstream(folder + "/nsswitch.conf") << "hosts: files\n";
  Process probe(with_private_hosts(folder, {"true"}));
  return probe.finish() == 0 ? "" : "cannot give a process its own /etc/hosts: " + probe.output();
}

}  // namespace tests
