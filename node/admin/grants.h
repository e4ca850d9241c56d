// Who may what at every peer: names to which operators granted a role, each with a token of its
// own.
//
// Shape    a document, kGrantsKey: a remove-wins set of names ("who"), and beside each name what
//          its token is worth ("token/<name>": a role, a space, the token's hash in hexadecimal).
//          A token opens the admin API of every peer for as long as its name is in the set. A name
//          is granted once: what was revoked stays revoked, also where a peer that was away grants
//          it meanwhile. A record of its own says so too (node/admin/revocation.h): a member
//          can fill the document, and must not keep anybody from being revoked. It also says how
//          much was known of the document by then: what the revoked one had granted stays. What
//          they grant where that is not known yet opens nothing once it is, nor what comes of it.
//          The two tokens beside each store (node/config/local_access.h) are no part of this: they
//          work before there is anybody, and when nobody is left.
//            GET  /admins          {admins: [{name, role, state, granted_by}]}; a state is granted,
//                                  revoked, or void: granted by somebody who had been revoked
//            POST /admins/grant    {name, role, hash}; whoever asks draws the token
//            POST /admins/revoke   {name}; the answer names whom it "gave" a token that still opens
// Size     kGrantsMax names, some 250 bytes each, for ever.
// Laws     nothing revoked opens anything where the revocation is known, whatever else is:
//          tests/node/admin/grants_test.cc.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "node/admin/api.h"

namespace node {

inline constexpr std::string_view kGrantsKey = "cluster/admins";

// An organisation's operators and scrapers over many years; a request reads one of them.
inline constexpr std::size_t kGrantsMax = 1'000;

// What the token of an Authorization header was granted, if it still opens anything. What cannot be
// read grants nothing.
[[nodiscard]] std::optional<AdminToken> find_granted(crdt::Repository& repository,
                                                     std::string_view authorization);

// Returns the name that a token begins with, or that a routing key was granted under, even if it is
// revoked. The token need not be valid.
[[nodiscard]] std::string name_of_token(crdt::Repository& repository, std::string_view token);

// Whether a token that find_granted() returned is still valid, with the same role.
[[nodiscard]] bool is_granted(crdt::Repository& repository, const AdminToken& token);

// Returns every token that was ever granted and that the document does not list as revoked.
[[nodiscard]] std::vector<AdminToken> granted_tokens(const crdt::Document& grants);
// Returns the role of a peer's own token or of one that was granted, even if it is revoked.
[[nodiscard]] std::optional<AdminRole> role_of_name(crdt::Repository& repository,
                                                    std::string_view name);

void serve_admins(AdminContext& context, const AdminRequest& request);
void serve_grant(AdminContext& context, const AdminRequest& request);
// Like serve_grant(), but this peer draws the token and returns it.
void serve_new_token(AdminContext& context, const AdminRequest& request);
void serve_revoke(AdminContext& context, const AdminRequest& request);

}  // namespace node
