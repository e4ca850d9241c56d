// Grants: named admin tokens that are valid on every peer.
//
// documents::kGrants holds a remove-wins set of names at "who". For each name, "token/<name>"
// holds a role, a space and the token's hash in hexadecimal. A name takes about 250 bytes and is
// never deleted.
//
// 1. A token is valid only while its name is in the set.
// 2. A revocation is permanent, and wins over a concurrent grant of the same name.
// 3. A revocation is also stored as a record (node/admin/revocation.h), so a peer that fills the
//    document cannot block it.
// 4. Grants by a revoked name stay valid if the revocation had seen them. Its other grants, and all
//    grants derived from those, are "void" on every peer that has the revocation.
//
// The two local tokens in each data directory (node/config/local_access.h) are not grants. They
// work before the first grant and after the last revocation.
//
// - GET /admins returns {admins: [{name, role, state, granted_by}]}. A state is "granted",
//   "revoked" or "void".
// - POST /admins/grant takes {name, role, hash}, and for a sender {service, continues}. The client
//   generates the token.
// - POST /admins/revoke takes {name}. The reply's "gave" lists the valid grants that the name made.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "node/admin/api.h"
#include "slack/runtime/feature/token_service.h"

namespace node {

// Enough for an organization's operators and scrapers over many years.
inline constexpr std::size_t kGrantsMax = 1'000;

// Returns the granted token that an Authorization header holds, if it is valid. Returns nothing if
// the grants are unreadable.
[[nodiscard]] std::optional<AdminToken> find_granted(crdt::ReadView& repository,
                                                     std::string_view authorization);

// Returns the name that a token begins with, or that a routing key was granted under, even if it is
// revoked. The token need not be valid.
[[nodiscard]] std::string name_of_token(crdt::ReadView& repository, std::string_view token);

// Whether a token that find_granted() returned is still valid, with the same role.
[[nodiscard]] bool is_granted(crdt::ReadView& repository, const AdminToken& token);

// Returns every token that was ever granted and that the document does not list as revoked.
[[nodiscard]] std::vector<AdminToken> granted_tokens(const crdt::Document& grants);
// Returns the role of a peer's own token or of one that was granted, even if it is revoked.
[[nodiscard]] std::optional<AdminRole> role_of_name(crdt::ReadView& repository,
                                                    std::string_view name);

// Returns the rows of GET /admins, or nothing after a refusal.
[[nodiscard]] std::optional<nlohmann::json> list_grants(AdminContext& context,
                                                        const AdminRequest& request);
// Like serve_new_token(), with another body than the request's.
void grant_new_token(AdminContext& context, const AdminRequest& request, nlohmann::json body);

void serve_admins(AdminContext& context, const AdminRequest& request);
void serve_grant(AdminContext& context, const AdminRequest& request);
// Like serve_grant(), but this peer draws the token and returns it.
void serve_new_token(AdminContext& context, const AdminRequest& request);
void serve_revoke(AdminContext& context, const AdminRequest& request);

}  // namespace node
