// Dates a notice about concurrent changes by when they met, which can be days after they were made.
#pragma once

#include <string>

#include "slack/features/paging/send/notices.h"

namespace slack::paging {

// Returns the occasion with a time that was recent when a peer first asked for it. That time is
// stored in the document `key`, at found/<id>, so that the notice is not sent again later.
[[nodiscard]] Occasion as_discovered(FeatureContext& context, const std::string& key,
                                     Occasion occasion);

}  // namespace slack::paging
