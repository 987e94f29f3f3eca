package io.starling.forecast.network;

import io.starling.forecast.model.Model;
import io.starling.forecast.model.Past;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One recurrent network for all loads by the hour of a node: what they have in common it learns
 * from all of them, a little at a time, when somebody has time for it ({@link #train}).
 *
 * <p>As a model it learns nothing while a blend waits; it says what it thinks so far, and gets the
 * series to learn from later. Only the part that every model may look at from the beginning: so the
 * blend judges it by hours that it has not seen.
 *
 * <p>Bounded: it keeps its parameters and the last {@link #LESSONS_MAX} series that it was given,
 * and goes through each a few times. Belongs to one thread.
 */
public final class SharedNetwork implements Model {
  /** For tables. */
  public static final String NAME = "shared-network";

  private static final int DAY_HOURS = 24;
  private static final int LESSONS_MAX = 64;

  /** How often a series is gone through each time that it is given. */
  private static final int PASSES = 12;

  /** Before so many steps it has no say. */
  private static final int STEPS_MIN = 2_000;

  /** What it says is the mean of its parameters over about so many steps: a single one is noisy. */
  private static final double STEPS_AVERAGED = 500;

  private static final long SEED = 1;

  private final Adam parameters = new Adam(TrainingSeries.untaught(SEED));
  private final double[] mean = TrainingSeries.untaught(SEED);
  private final ArrayDeque<Course> courses = new ArrayDeque<>();
  private long steps;

  /** What is left to do with a series. */
  private static final class Course {
    private final TrainingSeries lesson;
    private final double[] state = new double[TrainingSeries.UNITS];
    private int next;
    private int passes;

    Course(TrainingSeries lesson) {
      this.lesson = lesson;
      this.next = lesson.first();
    }
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public @Nullable Learner learner(Past past) {
    TrainingSeries lesson = TrainingSeries.of(past);
    if (lesson == null || lesson.day() != DAY_HOURS) {
      return null;
    }
    if (courses.size() == LESSONS_MAX) {
      courses.removeFirst();
    }
    courses.addLast(new Course(lesson));
    if (steps < STEPS_MIN) {
      return null;
    }
    double[] known = mean.clone();
    Fitted said = (values, end, fresh, ahead) -> lesson.forecast(known, values, end, ahead);
    return end -> said;
  }

  /**
   * Learns from two days of some series; a tenth of a millisecond.
   *
   * @return false if there is nothing to learn
   */
  public boolean train() {
    Course course = courses.pollFirst();
    if (course == null) {
      return false;
    }
    TrainingSeries lesson = course.lesson;
    int to = Math.min(lesson.known(), course.next + TrainingSeries.STRETCH);
    parameters.step(lesson.gradient(parameters.current(), course.state, course.next, to));
    steps++;
    double part = 1 / Math.min((double) steps, STEPS_AVERAGED);
    for (int i = 0; i < mean.length; i++) {
      mean[i] += part * (parameters.current()[i] - mean[i]);
    }
    course.next = to;
    if (to == lesson.known()) {
      course.next = lesson.first();
      Arrays.fill(course.state, 0);
      course.passes++;
    }
    if (course.passes < PASSES) {
      // Taking turns keeps the last series from making it forget the others.
      courses.addLast(course);
    }
    return true;
  }
}
