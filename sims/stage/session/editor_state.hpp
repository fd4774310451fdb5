#pragma once
// The extra state of a sim in which the user writes a program (Write a Node): the source code, and
// background work such as the search for a failing seed. It lives outside the model because it must
// survive rewinding and starting over. The session owns it.
//
//   session.editor()->set_program(session, text, true);   // from the URL
//   session.editor()->set_program(session, text, false);  // from the editor; starts a new run
//   session.press("find");
//   while (session.run().working()) session.editor()->work(session);

#include <optional>
#include <string>
#include <string_view>

#include "stage/timeline/commands.hpp"

namespace microsims {

class Session;

class EditorState {
 public:
  virtual ~EditorState() = default;

  /// Gives a newly created model access to the program.
  virtual void attach_program(Model& model) const = 0;

  /// The source code that this model would run.
  virtual std::string program(const Model& model) const = 0;
  /// Replaces the source code and starts a new run. Code that comes `from_link` is untrusted, so it
  /// doesn't run until the user presses Run.
  virtual std::optional<Error> set_program(Session& session, std::string_view text,
                                           bool from_link) = 0;
  /// The "&program=…" part of a link that starts from this model. Empty for the starter program.
  virtual std::string query(const Model& model) const = 0;
  /// If the program came from a link and the user hasn't pressed Run yet, saves the link's `do` and
  /// `at` parameters for later and returns true.
  virtual bool defer_link(std::string_view commands, std::optional<std::string_view> at) = 0;

  /// Whether this control acts on the editor rather than on the model. Such a control never appears
  /// in the command log.
  virtual bool owns(std::string_view control) const = 0;
  /// Sees each valid command before the model does. Returns true if it handled the command, in
  /// which case the model doesn't get it.
  virtual bool intercept(Session& session, const Command& command) = 0;

  /// Whether background work is in progress.
  virtual bool working() const = 0;
  /// Does one slice of that work, short enough for a frame.
  virtual void work(Session& session) = 0;
  /// Cancels the work and discards its result.
  virtual void stop() = 0;
  /// Like stop(), and also forgets what the story and the search have changed.
  virtual void reset() = 0;

  /// The time at which the program failed, if it did. The session rewinds to it after the run first
  /// plays to its end.
  virtual std::optional<Milliseconds> program_failure_time(const Model& model) const = 0;
};

}  // namespace microsims
