#include "slack/domain/incident/model/postmortem_parts.h"

#include <algorithm>

#include "slack/domain/incident/grammar/command.h"

namespace slack::incident {
namespace {

// Whether none of the versions has one of the paragraphs before the text's last.
bool grew_from_other_text(std::string_view text, const std::vector<const crdt::Leaf*>& versions) {
  for (auto end = text.find("\n\n"); end != std::string_view::npos; end = text.find("\n\n")) {
    const std::string paragraph = "\n\n" + std::string(text.substr(0, end + 2));
    const auto has_it = [&](const crdt::Leaf* version) {
      return ("\n\n" + version->value + "\n\n").contains(paragraph);
    };
    if (std::ranges::none_of(versions, has_it)) return true;
    text.remove_prefix(end + 2);
  }
  return false;
}

}  // namespace

std::vector<const crdt::Leaf*> section_versions(const crdt::Document& document,
                                                std::string_view section) {
  const std::string path = section_field(section).path();
  const Field field = read_field(document, path);
  std::vector<const crdt::Leaf*> versions(field.rivals.rbegin(), field.rivals.rend());
  if (field.shown != nullptr) versions.push_back(field.shown);
  std::erase_if(versions, [](const crdt::Leaf* leaf) { return leaf->value.empty(); });
  // A Field omits the second handling of a request. That one may hold the other side's paragraphs.
  for (const crdt::Leaf& leaf : document.at(path)) {
    if (!std::ranges::contains(versions, &leaf) && grew_from_other_text(leaf.value, versions))
      versions.insert(versions.begin(), &leaf);
  }
  return versions;
}

std::string section_markup(const crdt::Document& document, std::string_view section) {
  std::string joined;
  for (const crdt::Leaf* version : section_versions(document, section)) {
    // Versions that grew from one text begin with the same paragraphs.
    const std::string text = version->value + "\n\n";
    const auto differs = std::ranges::mismatch(text, joined).in1;
    const std::size_t shared = std::string_view(text.begin(), differs).rfind("\n\n");
    joined.append(text, shared == std::string::npos ? 0 : shared + 2);
  }
  if (!joined.empty()) joined.resize(joined.size() - 2);
  return joined;
}

std::vector<std::string_view> sections_in_conflict(const crdt::Document& document) {
  std::vector<std::string_view> names;
  for (const std::string_view section : kPostmortemSections) {
    if (section_versions(document, section).size() > 1) names.push_back(section);
  }
  return names;
}

std::string_view postmortem_state(const crdt::Document& document) {
  const std::string_view stored = read_field(document, FieldId{FieldKind::kReview}.path()).value();
  const auto* known = std::ranges::find(kPostmortemStates, stored);
  return known == std::end(kPostmortemStates) ? kPostmortemStates[0] : *known;
}

}  // namespace slack::incident
