// The demo's profile photos. They are painted at run time, so the repository needs no image files.
#pragma once

#include <map>
#include <string>

namespace node::cli {

// Returns JPEG files by name: ann.jpg, beach.jpg and siren.jpg. A peer stores them unchanged.
[[nodiscard]] std::map<std::string, std::string> paint_demo_photos();

}  // namespace node::cli
