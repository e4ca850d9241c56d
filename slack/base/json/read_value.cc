#include "slack/base/json/read_value.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/json/skipped_parts.h"

namespace slack {
namespace {

// Bounds the work for one value. The longest list, with 500 users, can take two passes for each.
constexpr std::size_t kStoredPassesMax = 2'000;

crdt::Result<void> read_stored(const nlohmann::json& root, const ReadValue& read,
                               SkippedParts& skipped) {
  for (std::size_t pass = 1;; ++pass) {
    std::optional<crdt::Error> error;
    skipped.warnings.clear();
    read(ValueReader::of_stored(root, error, skipped));
    if (!error) return {};
    if (skipped.invalid == &root || pass == kStoredPassesMax) return *error;
    const auto [part, is_new] =
        skipped.parts.try_emplace(skipped.invalid, SkippedParts::Treatment::kNull);
    if (is_new) {
      skipped.reasons.push_back({skipped.invalid_path, error->message});
    } else {
      part->second = SkippedParts::Treatment::kLeftOut;
    }
  }
}

}  // namespace

crdt::Result<void> read_value(std::string_view json, Strictness strictness, const ReadValue& read) {
  const auto root = parse_json(json);
  if (!root) return crdt::Error("$: expected JSON");
  if (strictness == Strictness::kStored) {
    SkippedParts skipped;
    return read_stored(*root, read, skipped);
  }
  std::optional<crdt::Error> error;
  read(ValueReader(*root, error));
  if (error) return *error;
  return {};
}

ValueReview review_value(std::string_view json, const ReadValue& read) {
  const auto root = parse_json(json);
  if (!root) return {{"$: expected JSON"}, {}};
  SkippedParts skipped;
  const auto done = read_stored(*root, read, skipped);
  std::vector<std::string> reasons;
  for (SkippedParts::Reason& reason : skipped.reasons) reasons.push_back(std::move(reason.text));
  if (!done) reasons.push_back(done.error().message + ", so none of the value is used");
  return {std::move(reasons), std::move(skipped.warnings)};
}

std::vector<std::string> skipped_parts(std::string_view json, const ReadValue& read) {
  return review_value(json, read).skipped;
}

}  // namespace slack
