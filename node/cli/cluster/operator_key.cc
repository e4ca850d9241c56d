#include "node/cli/cluster/operator_key.h"

#include <CLI/CLI.hpp>
#include <cstdlib>
#include <filesystem>
#include <sstream>

#include "gossip/roster/rotation.h"
#include "node/os/entropy.h"
#include "node/os/named_file.h"
#include "node/os/privileges.h"
#include "node/os/text_file.h"

namespace node::cli {
namespace {

std::string line_of(const gossip::SigningSeed& seed, const gossip::SigningSeed& other) {
  return exposed_line({seed, {verify_key_of(other)}});
}

}  // namespace

std::string exposed_line(const OperatorKey& key) {
  std::string line = gossip::exposed_hex(key.seed);
  for (const gossip::VerifyKey& other : key.operators) {
    if (other != verify_key_of(key.seed)) line.append(" ").append(to_hex(other));
  }
  for (const crdt::Record& rotation : key.rotations)
    line.append(" ").append(crdt::to_hex(rotation.value));
  return line + "\n";
}

crdt::Result<OperatorKeys> make_operator_keys(const std::string& dir) {
  const std::string primary = dir + "/operator.key";
  const std::string recovery = dir + "/recovery.key";
  if (const auto made = make_dir(dir); !made) return made.error();
  const ScopedOwnerPrivileges rights(dir);
  for (const std::string& path : {primary, recovery}) {
    std::error_code ignored;
    if (std::filesystem::exists(path, ignored)) {
      return crdt::Error(path + " already exists; choose another --operator-dir");
    }
  }
  crdt::Rng rng(seed_from_system());
  const OperatorKeys keys{gossip::draw_signing_seed(rng), gossip::draw_signing_seed(rng)};
  const auto first = write_new_file(primary, line_of(keys.primary, keys.recovery));
  if (!first) return first.error();
  const auto second = write_new_file(recovery, line_of(keys.recovery, keys.primary));
  if (!second) return second.error();
  return keys;
}

std::string default_operator_dir() {
  const char* home = std::getenv("HOME");
  if (home == nullptr || *home == '\0') return "";
  return (std::filesystem::path(home) / "muster-operator").string();
}

std::string default_operator_key() {
  const char* variable = std::getenv("MUSTER_OPERATOR_KEY");
  if (variable != nullptr && *variable != '\0') return variable;
  const std::string dir = default_operator_dir();
  return dir.empty() ? "" : dir + "/operator.key";
}

crdt::Result<OperatorKey> read_operator_key(const std::string& file) {
  if (file.empty()) {
    const std::string implied = default_operator_key();
    if (implied.empty()) return crdt::Error("HOME is not set; name the key with --operator-key");
    auto key = read_operator_key(implied);
    if (key) return key;
    return crdt::Error(key.error().message + "; run this as the user who created the cluster, " +
                       "or name the key with --operator-key. If operator.key is lost, name " +
                       "recovery.key, which works in its place");
  }
  const auto text = read_first_line(file, kTextFileBytesMax);
  if (!text) return text.error();
  std::istringstream words(*text);
  std::string word;
  words >> word;
  const auto seed = gossip::signing_seed_from_hex(word);
  if (!seed) {
    return crdt::Error(file + " does not contain an operator key");
  }
  OperatorKey key{*seed, {verify_key_of(*seed)}};
  while (words >> word) {
    if (const auto other = gossip::verify_key_from_hex(word)) {
      key.operators.insert(*other);
      continue;
    }
    const auto record = gossip::rotation_or_entry(crdt::from_hex(word));
    if (!record || !gossip::is_rotation(*record))
      return crdt::Error(file + " is corrupt after its first key");
    key.rotations.push_back(*record);
  }
  return key;
}

void add_operator_option(CLI::App& command, std::string& file) {
  command.add_option(
      "--operator-key", file,
      "Operator key (default: MUSTER_OPERATOR_KEY, or ~/muster-operator/operator.key)");
}

}  // namespace node::cli
