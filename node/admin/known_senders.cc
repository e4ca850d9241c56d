#include "node/admin/known_senders.h"

#include "crdt/document/path.h"
#include "node/admin/grants.h"
#include "slack/domain/oncall/service.h"
#include "slack/domain/oncall/service_keys.h"
#include "slack/domain/people/people_list.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/token_service.h"

namespace node {
namespace {

crdt::WallTime last_written_at(const crdt::Document& document, std::string_view path) {
  const crdt::Leaf* leaf = document.winner(path);
  return crdt::WallTime(std::chrono::microseconds(leaf == nullptr ? 0 : leaf->timestamp.micros));
}

}  // namespace

std::optional<KnownSender> find_known_sender(crdt::ReadView& repository, std::string_view token) {
  namespace oncall = slack::oncall;
  if (const std::string service = oncall::last_service_with_key(repository, token);
      !service.empty()) {
    const auto entry =
        repository.copy_of(slack::users::config_key_of(oncall::kServiceKeys, service));
    if (!entry) return std::nullopt;
    return KnownSender{oncall::key_sender_name(service, oncall::hash_of_service_key(token)),
                       last_written_at(*entry, "value")};
  }
  const std::string name = name_of_token(repository, token);
  if (role_of_name(repository, name).value_or(AdminRole::kReader) == AdminRole::kReader)
    return std::nullopt;
  const auto grants = repository.document(slack::documents::kGrants.key());
  if (!grants) return std::nullopt;
  const std::string hash = crdt::to_hex(gossip::view_of(hash_token(token)));
  for (const crdt::Leaf& leaf : (*grants)->at(crdt::child_path(slack::kTokensPath, name))) {
    if (!leaf.value.ends_with(hash)) continue;
    return KnownSender{name,
                       last_written_at(**grants, crdt::child_path(slack::kGrantedNamesPath, name))};
  }
  return std::nullopt;
}

}  // namespace node
