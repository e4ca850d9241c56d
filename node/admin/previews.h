// Runs the previews of changes in slices, so that pages do not wait for a scan of all alerts.
//
// A request whose scan takes more than one slice is set aside. When the scan is complete, the
// request is served again from the start, with the rights and the settings of that moment.
#pragma once

#include <memory>

#include "node/admin/api.h"

namespace slack::changes {
class ImpactScan;
struct Proposal;
}  // namespace slack::changes

namespace node {

using PreviewScan = std::shared_ptr<slack::changes::ImpactScan>;

// Returns the complete scan, or nullptr if the request has been set aside. `version` is that of the
// stored settings. Fails if too many requests are waiting.
[[nodiscard]] crdt::Result<PreviewScan> scan_for_preview(AdminContext& context,
                                                         const AdminRequest& request,
                                                         slack::changes::Proposal& proposal,
                                                         std::uint64_t version);

}  // namespace node
