#include "slack/text/labels.h"

#include <algorithm>
#include <set>

#include "crdt/base/byte_io.h"
#include "slack/text/ascii.h"

namespace slack {
namespace {

constexpr char kCutMark = '\x01';  // Ends a value that was cut. Only a "*" can match it.
constexpr std::size_t kEncodedValueBytesMax = 200;
constexpr std::size_t kEncodedLabelsBytesMax = 2000;

// Removes from `kept` each label whose name differs only in case from one of `all` that it lacks.
// label_value() would return it in place of that one.
void drop_namesakes(Labels& kept, const Labels& all) {
  std::set<std::string> lacking;
  for (const auto& [name, value] : all) {
    if (!kept.contains(name)) lacking.insert(to_lower(name));
  }
  std::erase_if(kept, [&](const auto& label) { return lacking.contains(to_lower(label.first)); });
}

}  // namespace

std::string_view label_value(const Labels& labels, std::string_view name) {
  if (const auto exact = labels.find(name); exact != labels.end()) return exact->second;
  for (const auto& [key, value] : labels) {
    if (equal_ignoring_case(key, name)) return value;
  }
  return {};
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
    const std::string value = to_lower(label_value(labels, condition.first));
    return std::ranges::any_of(condition.second, [&](const std::string& pattern) {
      return value.empty() ? pattern.empty() : matches_pattern(pattern, value);
    });
  });
}

bool looks_like_regex(std::string_view pattern) {
  const auto has = [&](std::string_view part) { return pattern.find(part) != pattern.npos; };
  return pattern.find_first_of("^~!=") == 0 || pattern.ends_with('$') ||
         pattern.find_first_of("|\\?") != pattern.npos || has(".+") || has(".*") ||
         (has("[") && has("]")) || (has("{") && has("}")) ||
         (pattern.starts_with('(') && pattern.ends_with(')'));
}

Labels common_labels(const Labels& a, const Labels& b) {
  Labels common;
  for (const auto& [name, value] : a) {
    const auto other = b.find(name);
    if (other == b.end()) continue;
    const std::string prefix(value.begin(), std::ranges::mismatch(value, other->second).in1);
    common[name] = value == other->second ? value : prefix + kCutMark;
  }
  drop_namesakes(common, a);
  drop_namesakes(common, b);
  return common;
}

std::string encode_labels(const Labels& labels) {
  Labels fitting;
  std::size_t room = kEncodedLabelsBytesMax;
  for (const auto& [name, value] : labels) {
    std::string kept = value.substr(0, kEncodedValueBytesMax);
    if (kept.size() < value.size()) kept += kCutMark;
    const std::size_t size = name.size() + kept.size() + 2;
    if (size > room) continue;
    room -= size;
    fitting.emplace(name, std::move(kept));
  }
  drop_namesakes(fitting, labels);
  crdt::ByteWriter out;
  for (const auto& [name, value] : fitting) out.length_prefixed(name).length_prefixed(value);
  return out.take();
}

Labels decode_labels(std::string_view bytes) {
  Labels labels;
  for (crdt::ByteReader in(bytes); in.left() > 0 && !in.bad();) {
    const std::string name(in.length_prefixed());
    labels[name] = in.length_prefixed();
  }
  return labels;
}

}  // namespace slack
