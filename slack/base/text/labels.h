// The labels of an alert, and the patterns that select alerts by them.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace slack {

// A name can have several values, because some monitors repeat a tag. They keep the sender's order.
using Labels = std::multimap<std::string, std::string, std::less<>>;
// By label: patterns in lower case, one of which must match. "" matches an absent label.
using LabelPatterns = std::map<std::string, std::vector<std::string>>;

// In the next two functions, the name's case does not matter.
[[nodiscard]] std::vector<std::string_view> label_values(const Labels& labels,
                                                         std::string_view name);
// Returns the first value, or "" if there is none.
[[nodiscard]] std::string_view label_value(const Labels& labels, std::string_view name);
// Returns each name with its values in alphabetical order, separated by commas.
[[nodiscard]] std::map<std::string, std::string> joined_labels(const Labels& labels);

// Adds a value, unless the name already has it.
void insert_label(Labels& labels, std::string name, std::string value);
// Replaces all values of the name, in any case.
void set_label(Labels& labels, std::string name, std::string value);

// Splits "env:prod" or "env=prod" into a name and a value. A tag without a value has "true".
[[nodiscard]] std::pair<std::string, std::string> split_tag(std::string_view tag);

// Whether `name` is not empty and has none of the operators of a matcher, such as "=~".
[[nodiscard]] bool is_plain_label_name(std::string_view name);

// Whether `value` matches `pattern`, in which "*" stands for any text.
[[nodiscard]] bool matches_pattern(std::string_view pattern, std::string_view value);
// A condition holds if any value of its label matches.
[[nodiscard]] bool matches_labels(const LabelPatterns& patterns, const Labels& labels);
// Whether the author of `pattern` probably expected more than "*" to be special.
[[nodiscard]] bool looks_like_regex(std::string_view pattern);

// The next two functions lose detail, but never widen a match: if patterns that are not empty and
// have no control characters match the result, they match the arguments.

// Keeps the labels that both have. Of a value that `b` lacks, it keeps the longest common prefix.
[[nodiscard]] Labels common_labels(const Labels& a, const Labels& b);
// Cuts long values and leaves out labels, so that the result has at most about 2 KB.
[[nodiscard]] std::string encode_labels(const Labels& labels);
[[nodiscard]] Labels decode_labels(std::string_view bytes);

}  // namespace slack
