// The documents that faults have harmed beyond repair. A check that such a fault can violate
// excuses these documents and no others.
#pragma once

#include <set>
#include <string>
#include <string_view>

namespace simulation {

struct AffectedDocuments {
  using Keys = std::set<std::string, std::less<>>;

  // A store that is gone had the only copy of a change to the document, or of a timeline record.
  Keys lost;
  // A stored row of the document was corrupted. Its repair can drop dots and rewrite values.
  Keys corrupted;
  // A process wrote the document before or after a VM rollback that it did not notice, so a dot
  // may have two values.
  Keys forked;

  [[nodiscard]] bool contains(std::string_view key) const {
    return lost.contains(key) || corrupted.contains(key) || forked.contains(key);
  }
};

}  // namespace simulation
