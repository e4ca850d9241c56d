#include "slack/domain/oncall/contact_status.h"

#include <algorithm>
#include <array>
#include <set>

#include "crdt/document/path.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::oncall {
namespace {

constexpr std::string_view kContactStatusPath = "status";
// A status that is further ahead comes from a wrong clock, and must not hide the later ones.
constexpr std::chrono::minutes kStatusLeadMax{5};

std::string contact_status_key(const std::string& user) {
  return documents::kContactStatus.key(crdt::escape_part(user));
}

std::string contact_status_path(const std::string& user, const Contact& contact) {
  const crdt::RequestId hash = crdt::request_id_of({user, contact.provider->name, contact.address});
  return crdt::child_path(kContactStatusPath, to_string(hash).substr(0, 8));
}

std::optional<ContactStatus> status_at(const crdt::Document& document, const std::string& path) {
  std::optional<ContactStatus> latest;
  for (const crdt::Leaf& leaf : document.at(path)) {
    auto status = unpack<ContactStatus>(leaf.value);
    if (!latest || status.replaces(*latest)) latest = std::move(status);
  }
  return latest;
}

}  // namespace

std::string_view name_of(DeliveryState state) {
  constexpr std::array<std::string_view, 4> kNames{"accepted", "unanswered", "failed", "delivered"};
  const auto index = static_cast<std::size_t>(state);
  return kNames.at(index < kNames.size() ? index : 0);
}

std::optional<ContactStatus> read_contact_status(const PeerView& peer, const std::string& user,
                                                 const Contact& contact) {
  const auto document = peer.document(contact_status_key(user));
  return document ? status_at(*document, contact_status_path(user, contact)) : std::nullopt;
}

void store_contact_status(FeatureContext& context, const std::string& user, const Contact& contact,
                          const ContactStatus& status) {
  const std::string path = contact_status_path(user, contact);
  std::set<std::string> kept{path};
  for (const Contact& one : OnCallSetup(context).contacts(user))
    kept.insert(contact_status_path(user, one));
  const crdt::WallTime now = context.cluster_time();
  context.update(contact_status_key(user), now, [&](crdt::Edit& edit) {
    const auto stored = status_at(edit.document(), path);
    if (stored && !status.replaces(*stored) && stored->sent_at < now + kStatusLeadMax) return;
    crdt::for_each_below(edit.document(), kContactStatusPath, [&](const auto& other, auto, auto) {
      if (!kept.contains(other)) edit.remove(other);
    });
    edit.write(path, pack(status));
  });
}

}  // namespace slack::oncall
