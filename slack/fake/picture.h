// A deterministic stand-in for fetching and converting pictures, for replicas without a shell.
#pragma once

#include <string>
#include <string_view>

#include "crdt/base/instant.h"
#include "slack/fake/web_api.h"
#include "slack/workspace/feature/picture.h"

namespace slack::fake {

// Returns a PNG signature followed by `label`. The fake Slack accepts it as an image.
[[nodiscard]] std::string sample_picture(std::string_view label);

// Keeps the bytes, and derives a fingerprint from their hash. Refuses bytes that do not start with
// the signature of a PNG, JPEG or GIF file.
[[nodiscard]] PictureOutcome convert_picture(std::string_view bytes);

// Performs a job. URLs are looked up in slack.files(). An empty `token` selects the bot token that
// `slack` was constructed with.
[[nodiscard]] PictureOutcome fetch_picture(const SlackWebApi& slack, crdt::WallTime now,
                                           const PictureJob& job, std::string_view token = {});

}  // namespace slack::fake
