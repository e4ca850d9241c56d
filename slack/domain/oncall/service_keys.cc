#include "slack/domain/oncall/service_keys.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/sha256.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/entries/spelling.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/token_service.h"

namespace slack::oncall {
namespace {

constexpr std::string_view kKeyHashPrefix = "sha256:";
constexpr std::size_t kKeyHashDigits = 64;
constexpr std::size_t kKeyNameDigits = 8;
constexpr std::size_t kServiceKeysMax = 100;
constexpr std::string_view kKeyOwnerPath = "is";

std::string hint_key_of(const std::string& hash) {
  return documents::kServiceKey.key(hash.substr(kKeyHashPrefix.size()));
}

}  // namespace

std::string hash_of_service_key(std::string_view key) {
  return std::string(kKeyHashPrefix) + sha256_hex(key);
}

std::string key_sender_name(const std::string& service, const std::string& hash) {
  return std::string(kServiceKeyTokenPrefix) + service + ':' +
         hash.substr(kKeyHashPrefix.size(), kKeyNameDigits);
}

std::set<std::string> read_service_keys(const ValueReader& list) {
  std::set<std::string> hashes;
  for (const ValueReader& item : optional_items(list, kServiceKeysMax)) {
    const std::string text = item.json().is_string() ? item.json().get<std::string>() : "";
    const bool is_hash =
        text.starts_with(kKeyHashPrefix) && text.size() == kKeyHashPrefix.size() + kKeyHashDigits &&
        text.find_first_not_of("0123456789abcdef", kKeyHashPrefix.size()) == text.npos;
    if (is_hash) {
      hashes.insert(text);
    } else {
      item.fail("expected an integration key of at least " + std::to_string(kServiceKeyCharsMin) +
                " characters, in quotes and without spaces");
    }
  }
  return hashes;
}

void respell_service(nlohmann::json& value) {
  respell_times(value);
  if (child(value, "keys").is_string()) value["keys"] = nlohmann::json::array({value["keys"]});
  if (!child(value, "keys").is_array()) return;
  for (nlohmann::json& item : value["keys"]) {
    const std::string key(item.is_string() ? without_padding(item.get_ref<const std::string&>())
                                           : "");
    const bool is_key = key.size() >= kServiceKeyCharsMin && !key.starts_with(kKeyHashPrefix) &&
                        std::ranges::all_of(key, [](char c) { return c > ' ' && c <= '~'; });
    if (is_key) item = hash_of_service_key(key);
  }
}

void index_service_keys(FeatureContext& context, const std::string& service) {
  OnCallSetup setup(context);
  if (!setup.reader().has(kServiceKeys, service)) return;
  const Service stored_service = setup.service(service).value_or(Service());
  for (const std::string& hash : stored_service.keys) {
    context.update(hint_key_of(hash), context.cluster_time(), [&](crdt::Edit& edit) {
      const crdt::Leaf* stored = edit.document().winner(kKeyOwnerPath);
      if (stored == nullptr || stored->value != service) edit.write(kKeyOwnerPath, service);
    });
  }
}

std::string service_with_key(const PeerView& peer, std::string_view key) {
  const std::string hash = hash_of_service_key(key);
  OnCallSetup setup(peer);
  const crdt::Document hint = setup.people().reader().document(hint_key_of(hash));
  for (const crdt::Leaf& leaf : hint.at(kKeyOwnerPath)) {
    std::string name(leaf.value);
    if (setup.service(name).value_or(Service()).keys.contains(hash))
      return first_name(setup.reader(), kServiceKeys, name);
  }
  return "";
}

std::string last_service_with_key(crdt::ReadView& store, std::string_view key) {
  const auto hint = store.copy_of(hint_key_of(hash_of_service_key(key)));
  const crdt::Leaf* owner = hint ? hint->winner(kKeyOwnerPath) : nullptr;
  return owner == nullptr ? "" : owner->value;
}

}  // namespace slack::oncall
