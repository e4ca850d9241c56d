// Converts a picture file to a profile photo. See docs/reference/limits.md.
#pragma once

#include <string_view>

#include "crdt/base/result.h"
#include "slack/workspace/feature/picture.h"

namespace node {

// Accepts PNG, JPEG, GIF, WebP, HEIC and AVIF. The result depends only on `file`, and converting a
// result again returns it unchanged. An error is a reason to show to the user.
//
// This can take seconds and hundreds of megabytes, so a peer uses PictureService instead.
[[nodiscard]] crdt::Result<slack::Picture> convert_picture(std::string_view file);

}  // namespace node
