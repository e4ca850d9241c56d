#include "node/findings/retention.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "node/core/display_text.h"
#include "node/findings/fields.h"

namespace node {
namespace {

// `days` is the retention period in effect.
void add_blocked_purge(const nlohmann::json& status, std::uint64_t days, Findings& findings) {
  const nlohmann::json& retention = fields::child(status, "retention");
  const std::string blocked = "Records older than " + plural(days, "day") + " cannot be purged. ";
  if (const fields::Names names = fields::texts_at(retention, "waits_for"); !names.empty()) {
    findings.push_back(
        {"retention-waits",
         blocked + fields::peers_subject(names, "is", "are") + " unreachable or behind",
         std::string("Bring every peer back. If one is gone for good, ") +
             (fields::has_roster(status)
                  ? "run `muster peers remove`"
                  : "remove it from peers.list on the other peers, and restart them")});
  }
}

}  // namespace

Findings check_retention(const nlohmann::json& status) {
  Findings findings;
  const std::uint64_t own = fields::count_at(fields::child(status, "retention"), "days");
  std::uint64_t longest = own;
  for (const nlohmann::json& peer : fields::child(status, "peers")) {
    const std::uint64_t theirs = fields::count_at(peer, "retention_days");
    longest = std::max(longest, theirs);
    if (own == 0 || theirs == 0 || own == theirs) continue;
    findings.push_back({"different-retention",
                        "Peer " + fields::text_at(peer, "name") + " keeps records for " +
                            plural(theirs, "day") + ", and this peer for " + plural(own, "day") +
                            ". The longest period applies on every peer",
                        "Run `muster settings move retention` on each peer whose file has one"});
  }
  add_blocked_purge(status, longest, findings);
  return findings;
}

}  // namespace node
