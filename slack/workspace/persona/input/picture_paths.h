// Where a picture of users.json may be, in the folder or the bucket that holds the file.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace slack::persona {

// Appended to each path, in this order.
inline constexpr std::array<std::string_view, 17> kPictureExtensions = {
    "",     ".png", ".jpg",  ".jpeg", ".gif",  ".webp", ".heic", ".heif", ".avif",
    ".PNG", ".JPG", ".JPEG", ".GIF",  ".WEBP", ".HEIC", ".HEIF", ".AVIF"};

// Whether a result of parse_picture_source() is neither a URL nor a stored picture.
[[nodiscard]] bool is_picture_file(std::string_view picture);

// Returns the paths to try, relative to the folder of users.json. For an S3 link, these are the
// places of a copy. Other URLs and stored pictures have none.
[[nodiscard]] std::vector<std::string> picture_paths(const std::string& user,
                                                     const std::string& picture);

}  // namespace slack::persona
