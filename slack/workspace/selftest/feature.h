// Tests the app against the operator's own workspace and addresses. See docs/guides/selftest.md.
#pragma once

#include <memory>

#include "slack/domain/alert/own_pages.h"
#include "slack/workspace/feature/slack_feature.h"

namespace slack::selftest {

// It tests the scopes, events and samples that the manifests of `others` list.
[[nodiscard]] std::unique_ptr<Feature> make_feature(const Features& others,
                                                    std::shared_ptr<alerts::PageDirectory> pages);

}  // namespace slack::selftest
