// Writes the HTML report if a failed CHECK aborts the run.
//
// Keep an instance alive during the run. A failed CHECK aborts on the run's own thread, so the
// diagram is consistent except for the last step.
//
// Only one instance may exist at a time, and nothing else may handle SIGABRT.
#pragma once

#include <string>

#include "simulation/core/diagram.h"
#include "simulation/plan/plan.h"

namespace simulation {

class CrashPage {
 public:
  // `diagram` and `plan` must outlive this object.
  CrashPage(const Diagram& diagram, const Plan& plan, std::string path);
  ~CrashPage();
  CrashPage(const CrashPage&) = delete;
  CrashPage& operator=(const CrashPage&) = delete;

  // Returns false if the file cannot be written.
  [[nodiscard]] static bool write(const std::string& path, const std::string& page);

 private:
  static void on_abort(int signal);
  void draw() const;

  const Diagram& diagram_;
  const Plan& plan_;
  std::string path_;
};

}  // namespace simulation
