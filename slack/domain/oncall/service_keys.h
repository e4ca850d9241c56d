// The integration keys that a service has kept from another pager. Each works as a token with the
// role "alerts" for that service.
//
// A service stores only their hashes. The document "service-key/<hash>" names the service, so that
// a request needs two reads. It is only a hint: the service must still list the hash.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <string_view>

#include "slack/base/json/value_reader.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::oncall {

inline constexpr std::size_t kServiceKeyCharsMin =
    16;  // Readers can see the hash, and could guess less.

// Returns "sha256:" and 64 hexadecimal digits.
[[nodiscard]] std::string hash_of_service_key(std::string_view key);

// Returns the name of the sender who has the key with this hash.
[[nodiscard]] std::string key_sender_name(const std::string& service, const std::string& hash);

// Accepts only hashes. An absent list is empty.
[[nodiscard]] std::set<std::string> read_service_keys(const ValueReader& list);

// A SharedKey::respell for a service. Besides respell_times(), it replaces each key by its hash.
void respell_service(nlohmann::json& value);

// Writes the hints for the service's keys. Call it whenever the service has changed.
void index_service_keys(FeatureContext& context, const std::string& service);

// Returns the first_name() of the service that has the key, or "".
[[nodiscard]] std::string service_with_key(const PeerView& peer, std::string_view key);
// Returns the service that has the key or had it last, or "".
[[nodiscard]] std::string last_service_with_key(crdt::ReadView& store, std::string_view key);

}  // namespace slack::oncall
