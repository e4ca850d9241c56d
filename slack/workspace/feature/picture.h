// A request to fetch a picture and convert it to a profile photo, and its result.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <string>
#include <string_view>

namespace slack {

inline constexpr std::size_t kPictureInputBytesMax = 20'000'000;
inline constexpr std::size_t kPictureBytesMax = 768 << 10;  // Converted. Fits in one push.
inline constexpr std::size_t kFingerprintBytes = 192;       // 8 by 8 RGB pixels.

// The values are stored.
enum class PictureOrigin {
  kUpload = 0,     // The job contains the file.
  kUser = 1,       // An https:// URL from a Slack user.
  kOperator = 2,   // An https:// or s3:// URL from an operator.
  kAvatar = 3,     // The URL of a profile photo, from Slack.
  kSlackFile = 4,  // The private URL of a file in Slack. It needs the bot token.
};

[[nodiscard]] inline bool is_in_slack(PictureOrigin origin) {
  return origin == PictureOrigin::kAvatar || origin == PictureOrigin::kSlackFile;
}

struct PictureJob {
  PictureOrigin origin = PictureOrigin::kUpload;
  std::string source;  // The URL, or the file for kUpload.

  bool operator==(const PictureJob&) const = default;
};

struct Picture {
  std::string bytes;        // A square JPEG or PNG, 512 to 1,024 pixels wide, without metadata.
  std::string fingerprint;  // The picture scaled down to kFingerprintBytes.

  bool operator==(const Picture&) const = default;
};

struct PictureOutcome {
  Picture picture{};
  std::string error{};     // A reason to show to the user, without the URL. Empty on success.
  bool temporary = false;  // A later attempt may succeed.

  bool operator==(const PictureOutcome&) const = default;
};

[[nodiscard]] inline std::string_view picture_media_type(std::string_view bytes) {
  return bytes.starts_with("\x89PNG") ? "image/png" : "image/jpeg";
}

// Whether two fingerprints are of the same picture, possibly resized or compressed again.
[[nodiscard]] inline bool looks_same(std::string_view a, std::string_view b) {
  constexpr int kTolerance = 6;  // Of 255 levels.
  const auto near = [](unsigned char x, unsigned char y) { return std::abs(x - y) <= kTolerance; };
  return !a.empty() && std::equal(a.begin(), a.end(), b.begin(), b.end(), near);
}

}  // namespace slack
