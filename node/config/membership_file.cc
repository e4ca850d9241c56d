#include "node/config/membership_file.h"

#include <sstream>

#include "gossip/roster/entry.h"
#include "gossip/roster/rotation.h"
#include "gossip/roster/secret_share.h"
#include "node/os/text_file.h"

namespace node {
namespace {

crdt::Result<void> read_line(const std::string& kind, const std::string& hex,
                             const std::string& cluster, Membership& membership) {
  if (kind == "secret") {
    auto share = gossip::share_from_value(crdt::from_hex(hex));
    if (!share) return crdt::Error("this sealed secret is incomplete");
    membership.entries.push_back(std::move(*share));
    return {};
  }
  if (kind == "operator") {
    const auto key = gossip::verify_key_from_hex(hex);
    if (!key) return key.error();
    membership.operators.insert(*key);
    return {};
  }
  if (kind != "entry") return crdt::Error("expected \"operator\" or \"entry\"");
  auto record = gossip::rotation_or_entry(crdt::from_hex(hex));
  if (!record) return record.error();
  const auto unusable = [](const crdt::Error& error) {
    return crdt::Error("this entry cannot be used: " + error.message);
  };
  if (gossip::is_rotation(*record)) {
    if (const auto read = gossip::read_rotation(cluster, *record); !read)
      return unusable(read.error());
  } else if (const auto read = gossip::read_entry(cluster, *record); !read) {
    return unusable(read.error());
  }
  membership.entries.push_back(std::move(*record));
  return {};
}

}  // namespace

std::string membership_text(const Membership& membership) {
  std::string text = "# The operators' public keys and this peer's initial roster.\n";
  for (const gossip::VerifyKey& key : membership.operators) {
    text += "operator " + gossip::to_hex(key) + "\n";
  }
  for (const crdt::Record& entry : membership.entries) {
    text += (gossip::is_share(entry) ? "secret " : "entry ") + crdt::to_hex(entry.value) + "\n";
  }
  return text;
}

crdt::Result<Membership> read_membership(std::string_view text, const std::string& cluster) {
  Membership membership;
  std::istringstream lines{std::string(text)};
  std::string line;
  for (int number = 1; std::getline(lines, line); ++number) {
    std::istringstream words(line);
    std::string kind;
    std::string hex;
    std::string more;
    if (!(words >> kind) || kind.front() == '#') continue;
    words >> hex;
    const auto read = words >> more ? crdt::Result<void>(crdt::Error("expected two words"))
                                    : read_line(kind, hex, cluster, membership);
    if (!read) return crdt::Error("line " + std::to_string(number) + ": " + read.error().message);
  }
  if (membership.operators.empty()) return crdt::Error("the file lists no operator");
  return membership;
}

crdt::Result<Membership> load_membership(const std::string& path, const std::string& cluster) {
  const auto file = read_text_file(path);
  if (!file) return file.error();
  auto membership = read_membership(file->text, cluster);
  if (!membership) return crdt::Error(path + ", " + membership.error().message);
  return membership;
}

}  // namespace node
