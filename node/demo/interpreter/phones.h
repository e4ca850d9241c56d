// Shows what has reached the fake phones and rooms, and answers pages from them.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "node/demo/interpreter/backend.h"

namespace node::cli {

class Phones {
 public:
  explicit Phones(ClusterBackend& backend) : backend_(backend) {}

  void set_zone(std::string zone) { zone_ = std::move(zone); }

  [[nodiscard]] std::vector<PhoneMessage> messages() const;  // Oldest first.
  // "Sat 9 Jan  ann was woken by sms at 03:00:02: Disk full"
  [[nodiscard]] std::string sentence_for(const PhoneMessage& message) const;
  // An empty `person` selects everyone.
  [[nodiscard]] std::string draw(const std::string& person) const;

  // Waits for a page, and returns the link of the newest one.
  [[nodiscard]] crdt::Result<std::string> await_link(const std::string& person);
  // Opens that link. Returns what the person then reads.
  [[nodiscard]] crdt::Result<std::string> answer(const AnswerLine& line, const std::string& person);

 private:
  ClusterBackend& backend_;
  std::string zone_ = "UTC";
};

}  // namespace node::cli
