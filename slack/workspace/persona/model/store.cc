#include "slack/workspace/persona/model/store.h"

#include "crdt/repository/keyspace.h"
#include "slack/base/text/sha256.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/people/shift_personas.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/persona/input/emoji.h"
#include "slack/workspace/persona/model/picture_document.h"

namespace slack::persona {

std::string PersonaStore::new_id() {
  return crdt::to_hex(crdt::big_endian(context_.unique_id().high));
}

crdt::Result<User> PersonaStore::user(const Account& account) {
  // A copy, so that a scan of all users does not displace incidents from the cache.
  const auto document = context_.copy_of(account.key(documents::kPersonas.prefix));
  if (!document) return document.error();
  User found = read_user(*document);
  if (found.mode != Mode::kActive) return found;
  const auto shift = context_.copy_of(oncall::person_key(account.user));
  if (const auto emoji = parse_emoji(shift ? users::shift_persona_in(*shift) : "")) {
    found.shift_emoji = *emoji;
  }
  return found;
}

crdt::Result<User> PersonaStore::index(const Account& account) {
  auto found = user(account);
  if (found) directory_.set(account, *found);
  return found;
}

std::optional<Picture> PersonaStore::picture(std::string_view hash) {
  const std::string key = picture_key(hash);
  if (!crdt::keyspace::valid_document_key(key)) return std::nullopt;
  const auto document = context_.document(key);
  return document ? read_picture(**document) : std::nullopt;
}

bool PersonaStore::update(const Account& account, const Change& change) {
  return commit(account, change, {});
}

bool PersonaStore::add_picture(const Account& account, const Picture& picture,
                               const std::function<void(User&, const std::string&)>& change) {
  const std::string hash = sha256_hex(picture.bytes);
  const std::string claim = new_id();
  auto claimed = edit(picture_key(hash));
  if (!claimed) return false;
  add_claim(*claimed, claim, picture);
  const auto refer = [&](User& user) {
    user.claims[claim] = hash;
    change(user, hash);
  };
  return commit(account, refer, {{{picture_key(hash), claimed->finish()}}, {}});
}

bool PersonaStore::release(const Account& account, const std::string& claim,
                           const std::string& hash) {
  auto released = edit(picture_key(hash));
  if (!released) return false;
  remove_claim(*released, claim);
  const auto forget = [&](User& user) { user.claims.erase(claim); };
  if (released->empty()) return false;
  return commit(account, forget, {{{picture_key(hash), released->finish()}}, {}});
}

crdt::Result<crdt::Edit> PersonaStore::edit(const std::string& key) {
  if (!crdt::keyspace::valid_document_key(key)) return crdt::Error("invalid document key");
  return context_.edit(key, {context_.unique_id(), {}, context_.slack_time()});
}

bool PersonaStore::commit(const Account& account, const Change& change, crdt::Change others) {
  const std::string key = account.key(documents::kPersonas.prefix);
  auto changed = edit(key);
  if (!changed) return false;
  const User before = read_user(changed->document());
  User after = before;
  change(after);
  write_changes(before, after, *changed);
  if (changed->empty()) return true;
  others.deltas.insert(others.deltas.begin(), {key, changed->finish()});
  if (!context_.commit(others)) return false;
  directory_.set(account, after);
  return true;
}

}  // namespace slack::persona
