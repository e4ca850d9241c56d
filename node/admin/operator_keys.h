// The admin routes that replace the operator keys. Records are hexadecimal.
//
// - GET /keys/operator returns {entries, withdrawals}, from which the caller computes the roster.
//   It refuses whenever POST would, so that the caller creates no keys in vain.
// - POST /keys/operator takes {rotations}: a gossip::Rotation, after those that lead to it. It
//   returns {changed, wait}, or 409 if another rotation has retired the signers.
#pragma once

#include "node/admin/api.h"

namespace node {

inline constexpr std::size_t kRotationBodyBytesMax = 1 << 20;  // The size limit of a key file.

void serve_operator_records(AdminContext& context, const AdminRequest& request);
void serve_operator_rotation(AdminContext& context, const AdminRequest& request);

[[nodiscard]] OperatorKeyStatus operator_key_status(const gossip::Roster& roster,
                                                    const gossip::Config& config);

}  // namespace node
