#include "slack/base/text/labels.h"

#include <algorithm>
#include <set>

#include "crdt/base/byte_io.h"
#include "slack/base/text/ascii.h"

namespace slack {
namespace {

constexpr char kCutSuffix = '\x01';  // Ends a value that was cut. Only a "*" can match it.
constexpr std::size_t kEncodedValueBytesMax = 200;
constexpr std::size_t kEncodedLabelsBytesMax = 2000;

}  // namespace

std::vector<std::string_view> label_values(const Labels& labels, std::string_view name) {
  std::vector<std::string_view> values;
  for (const auto& [key, value] : labels) {
    if (!value.empty() && equal_ignoring_case(key, name)) values.emplace_back(value);
  }
  return values;
}

std::string_view label_value(const Labels& labels, std::string_view name) {
  if (const auto [first, end] = labels.equal_range(name); first != end) return first->second;
  for (const auto& [key, value] : labels) {
    if (equal_ignoring_case(key, name)) return value;
  }
  return {};
}

std::map<std::string, std::string> joined_labels(const Labels& labels) {
  std::map<std::string, std::string> joined;
  for (const auto& [name, value] : std::set<Labels::value_type>(labels.begin(), labels.end())) {
    std::string& text = joined[name];
    text.append(text.empty() ? "" : ", ").append(value);
  }
  return joined;
}

void insert_label(Labels& labels, std::string name, std::string value) {
  const auto [first, end] = labels.equal_range(name);
  if (std::none_of(first, end, [&](const auto& label) { return label.second == value; }))
    labels.emplace_hint(end, std::move(name), std::move(value));
}

void set_label(Labels& labels, std::string name, std::string value) {
  std::erase_if(labels, [&](const auto& label) { return equal_ignoring_case(label.first, name); });
  labels.emplace(std::move(name), std::move(value));
}

std::pair<std::string, std::string> split_tag(std::string_view tag) {
  const std::size_t separator = tag.find_first_of(":=");
  const std::string_view value = separator == tag.npos ? "" : tag.substr(separator + 1);
  return {std::string(tag.substr(0, separator)), std::string(trim(value).empty() ? "true" : value)};
}

bool is_plain_label_name(std::string_view name) {
  return !name.empty() && name.find_first_of("=~!*|") == std::string_view::npos;
}

bool matches_pattern(std::string_view pattern, std::string_view value) {
  std::size_t star = pattern.find('*');
  if (star == std::string_view::npos) return pattern == value;
  if (!value.starts_with(pattern.substr(0, star))) return false;
  value.remove_prefix(star);
  pattern.remove_prefix(star + 1);
  while ((star = pattern.find('*')) != std::string_view::npos) {
    const std::size_t at = value.find(pattern.substr(0, star));
    if (at == std::string_view::npos) return false;
    value.remove_prefix(at + star);
    pattern.remove_prefix(star + 1);
  }
  return value.ends_with(pattern);
}

bool matches_labels(const LabelPatterns& patterns, const Labels& labels) {
  return std::ranges::all_of(patterns, [&](const auto& condition) {
    const std::vector<std::string_view> values = label_values(labels, condition.first);
    return std::ranges::any_of(condition.second, [&](const std::string& pattern) {
      if (pattern.empty()) return values.empty();
      return std::ranges::any_of(values, [&](std::string_view value) {
        return matches_pattern(pattern, to_lower(value));
      });
    });
  });
}

bool looks_like_regex(std::string_view pattern) {
  const auto has = [&](std::string_view part) { return pattern.contains(part); };
  return pattern.find_first_of("^~!=") == 0 || pattern.ends_with('$') ||
         pattern.find_first_of("|\\?") != pattern.npos || has(".+") || has(".*") ||
         (has("[") && has("]")) || (has("{") && has("}")) ||
         (pattern.starts_with('(') && pattern.ends_with(')'));
}

Labels common_labels(const Labels& a, const Labels& b) {
  using Label = std::pair<std::string_view, std::string_view>;
  const std::set<Label> others(b.begin(), b.end());
  std::set<Labels::value_type> seen;
  Labels common;
  for (const auto& [name, value] : a) {
    if (!b.contains(name)) continue;
    // One of its two neighbors in sorted order shares the longest prefix with a value.
    const auto next = others.lower_bound({name, value});
    auto prefix_end = value.begin();
    for (const auto other : {next, next == others.begin() ? next : std::prev(next)}) {
      if (other != others.end() && other->first == name)
        prefix_end = std::max(prefix_end, std::ranges::mismatch(value, other->second).in1);
    }
    std::string kept(value.begin(), prefix_end);
    if (!others.contains({name, value})) kept += kCutSuffix;
    if (seen.emplace(name, kept).second) common.emplace(name, std::move(kept));
  }
  return common;
}

std::string encode_labels(const Labels& labels) {
  crdt::ByteWriter out;
  std::size_t room = kEncodedLabelsBytesMax;
  for (const auto& [name, value] : labels) {
    std::string kept = value.substr(0, kEncodedValueBytesMax);
    if (kept.size() < value.size()) kept += kCutSuffix;
    const std::size_t size = name.size() + kept.size() + 2;
    if (size > room) continue;
    room -= size;
    out.length_prefixed(name).length_prefixed(kept);
  }
  return out.take();
}

Labels decode_labels(std::string_view bytes) {
  Labels labels;
  for (crdt::ByteReader in(bytes); in.left() > 0 && !in.bad();) {
    std::string name(in.length_prefixed());
    insert_label(labels, std::move(name), std::string(in.length_prefixed()));
  }
  return labels;
}

}  // namespace slack
