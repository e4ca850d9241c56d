// Gets what people can use out of a body that no mapping reads.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace slack::alerts {

inline constexpr std::size_t kSampleBytesMax = 8 << 10;

// Returns the start of the body as text, without `secrets` and whatever looks like a credential.
// JSON and forms become JSON, in which long texts and lists are shortened.
[[nodiscard]] std::string sample_of_body(std::string_view body,
                                         const std::vector<std::string>& secrets);

// Returns the start of a text, without whatever looks like a credential.
[[nodiscard]] std::string sample_of_text(std::string_view text);

// Returns the text in a sample that is most likely to name the problem, or "".
[[nodiscard]] std::string guess_title(const std::string& sample);

}  // namespace slack::alerts
